/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  store: count => `Stores that get no alerts: ${count}`,
  facility: count => `Facilities that get no alerts: ${count}`,
  means:
    'Nothing reaches them while their pages are closed. Ask them to tap “Set up alerts” on their first page, and to send a test alert.',
  more: count => `Not listed: ${count}`,
};
