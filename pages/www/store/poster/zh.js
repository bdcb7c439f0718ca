/// Chinese texts.
export default {
  title: '本店链接',
  why: '顾客打开后只看到本店商品，订单也只发给本店。链接长期有效。',
  notYet: '门店通过审核后，链接才能打开。',
  poster: '门口海报',
  print: '打印 A4 海报',
  scan: '扫码下单',
  how: '手机逛本店，无需下载 App',
};
