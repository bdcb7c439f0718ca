/// Chinese texts.
export default {
  title: '页面关闭时的提醒',
  unreachable: {
    store: '关闭本页面后，您将收不到新订单提醒。',
    facility: '关闭本页面后，您将收不到预约申请提醒。',
    courier: '关闭本页面后，您将收不到配送单提醒。',
  },
  setUp: '去设置提醒',
  channels: {
    push: '浏览器通知',
    wechat: '微信',
    sms: '短信',
    email: '邮件',
    webhook: '自有系统（Webhook）',
  },
  states: {
    ready: '可用',
    failing: '上次失败',
    turned_off: '已关闭',
    not_set_up: '未设置',
  },
  add: '添加',
  change: '修改',
  aboutSms: '仅在订单即将因无人接单而失败时发送。门店电话须为手机号。',
  sendTest: '发送测试提醒',
  outcomes: {
    sent: '测试已发出',
    failed: '测试未发出',
    limit_reached: '今天的测试短信已用完',
  },
  nothingSent: '没有发出任何提醒。请先设置一种提醒方式，再测试。',
  checkArrival: '请确认每条测试都已收到。邮件可能在垃圾箱里。',
  welcome: '怎样通知您？',
  welcomeSteps: '请至少设置一种方式，这样就不用一直开着页面。设好后给自己发一条测试提醒。',
  done: '完成',
  later: '以后再设置',
};
