/// Chinese texts for group buying.
export default {
  orDelivery: '也可选择配送，运费另计',
  rules: '截单前可免费取消。截单时单数不足，订单自动取消并全额退款。',
  goShopping: '去逛逛',
  alreadyJoined: '您已参加本次团购。如需更换商品，请先取消订单再重新下单。',
  yours: '查看我的订单',
  toRound: '查看团购',
  noRound: '这里暂时没有团购',
  noRoundWhy: '下一期开团后，打开这个链接即可参加。',
  bagName: '取货名',
  bagNameHint: '团长和门店可以看到，取货时报这个名字。',
  bagNameExample: '例如 12-606 林',
};
