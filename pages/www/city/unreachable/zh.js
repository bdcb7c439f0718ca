/// Chinese texts.
export default {
  store: (/** @type {number} */ count) => `${count} 家门店收不到订单提醒`,
  facility: (/** @type {number} */ count) => `${count} 处设施收不到预约提醒`,
  means: '页面关闭后，没有任何方式能通知到他们。请让他们在首页点“去设置提醒”，再发一条测试提醒。',
  more: (/** @type {number} */ count) => `另有 ${count} 个未列出`,
};
