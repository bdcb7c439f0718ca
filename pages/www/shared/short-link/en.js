/// English texts. The keys match those of zh.js.

/** @type {typeof import('./zh.js').default} */
export default {
  qrCode: name => `QR code of ${name}`,
  copy: 'Copy link',
  send: 'Send link',
};
