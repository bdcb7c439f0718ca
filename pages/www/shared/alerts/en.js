/// English texts. The keys match those of zh.js.
/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Alerts while the page is closed',
  unreachable: {
    store: 'With this page closed, no new order reaches you.',
    facility: 'With this page closed, no booking request reaches you.',
    courier: 'With this page closed, no offer reaches you.',
  },
  setUp: 'Set up alerts',
  channels: {
    push: 'Browser notification',
    wechat: 'WeChat',
    sms: 'SMS',
    email: 'Email',
    webhook: 'Your own system (webhook)',
  },
  states: {
    ready: 'Ready',
    failing: 'Failed last time',
    turned_off: 'Turned off',
    not_set_up: 'Not set up',
  },
  add: 'Add',
  change: 'Change',
  aboutSms: 'Only for an order that is about to be lost. The store phone must be a mobile number.',
  sendTest: 'Send a test alert',
  outcomes: {
    sent: 'Test sent',
    failed: 'Test not sent',
    limit_reached: 'No more test SMS today',
  },
  nothingSent: 'Nothing was sent. Set up a channel, and test again.',
  checkArrival: 'Check that each test has arrived. An email may be in the spam folder.',
  welcome: 'How can we reach you?',
  welcomeSteps: 'Choose at least one way, so that you need not keep this page open. Then send yourself a test.',
  done: 'Done',
  later: 'Set up later',
};
