/// Chinese texts.
export default {
  qrCode: (/** @type {string} */ name) => `${name}的二维码`,
  copy: '复制链接',
  send: '发送链接',
};
