/// Chinese texts.

export default {
  changes: (/** @type {number} */ added, /** @type {number} */ changed, /** @type {number} */ unchanged) =>
    `新增 ${added}，修改 ${changed}，不变 ${unchanged}`,
  imported: '已导入',
  creating: (/** @type {number} */ done, /** @type {number} */ count) => `正在生成邀请链接：${done} / ${count}`,
  download: (/** @type {number} */ count) => `下载 ${count} 个邀请链接`,
  linksMean: (/** @type {string} */ day) => `每个链接只能用一次，${day}前有效。拿到链接就能登录，请逐个发给本人。`,
  inviteKnown: (/** @type {number} */ count) => `也为已登记的 ${count} 个生成链接（原链接随即失效）`,
  haveLogin: (/** @type {number} */ count) => `已有登录账号的 ${count} 个不再生成链接。`,
  tryAgain: '继续生成',
  link: '邀请链接',
  validUntil: '有效期至',
};
