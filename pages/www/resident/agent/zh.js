/// Chinese texts that an agent reads to the resident.
export default {
  forWhom: '为哪位居民代办？',
  callThem: '怎么称呼这位居民？',
  goOn: '开始代办',
  since: (/** @type {string} */ day) => `${day} 授权`,
  nobodyYet: '暂无居民授权您代办',
  askSomebody: '申请居民授权',
  theirName: '居民称呼',
  theirPhone: '手机号',
  noSms: '本城区还不能发送短信，居民无法用验证码授权。请联系运营员开通短信。',
  sendCode: '发送验证码',
  codeSent: (/** @type {string} */ phone) => `验证码已发送至 ${phone}，请居民念给您听。`,
  theirCode: '验证码',
  agree: '确认授权',
  otherPhone: '更换手机号',

  notForYou: '此页面仅供居民使用',
  notForYouWhy: '您的账号不是居民或代办员账号。',
  otherPages: '返回首页',

  readOut: '念给居民听',
  today: '今天',
  tomorrow: '明天',
  gap: '',
  breath: '，',
  yuan: (/** @type {number} */ yuan) => `${yuan}元`,
  time: (/** @type {number} */ hour, /** @type {number} */ minute) =>
    `${hour < 6 ? '凌晨' : hour < 12 ? '上午' : hour < 13 ? '中午' : hour < 18 ? '下午' : '晚上'}${hour % 12 || 12}点${minute === 30 ? '半' : minute ? `${minute}分` : ''}`,
  span: (
    /** @type {string} */ day,
    /** @type {string} */ from,
    /** @type {string} */ lastDay,
    /** @type {string} */ until,
  ) => `${day}${from}到${lastDay}${!lastDay && until.startsWith(from.slice(0, 2)) ? until.slice(2) : until}`,
  held: (
    /** @type {string} */ what,
    /** @type {string} */ when,
    /** @type {string} */ fee,
    /** @type {string} */ deposit,
  ) =>
    `${what}，${when}，先给您留着。${fee ? `要付${fee}` : '不收钱'}${deposit ? `，押金${deposit}，用完退给您` : ''}。给您订下来，好吗？`,
  requested: (/** @type {string} */ what, /** @type {string} */ when) =>
    `${what}，${when}，已经替您问了管理员。有了答复再告诉您。`,
  booked: (/** @type {string} */ what, /** @type {string} */ when, /** @type {string} */ where) =>
    `${what}给您订好了，${when}，在${where}。`,
  code: (/** @type {string} */ digits, /** @type {string} */ from) =>
    `请您记一下开门密码：${digits}。${from ? `${from}开始能用。` : '现在就能用。'}`,
  comes: (
    /** @type {string} */ what,
    /** @type {string} */ when,
    /** @type {string} */ provider,
    /** @type {string} */ toPay,
  ) => `${what}给您订好了，${when}，${provider}会派人上门。${toPay ? `请您准备好${toPay}。` : ''}`,
  arrivalCode: (/** @type {string} */ digits) => `服务人员到门口后，请告诉对方上门码：${digits}。`,
  overdue: (/** @type {string} */ what) => `${what}已超过归还时间，请您尽快归还。`,
  over: (/** @type {string} */ what, /** @type {string} */ when) => `${what}，${when}，这一次已经结束了。`,
  mayFetch: (
    /** @type {string} */ what,
    /** @type {string} */ when,
    /** @type {string} */ price,
    /** @type {string} */ credit,
  ) =>
    `${when}可以上门收${what}。${price ? `要付${price}，付给来的人` : '不用付钱'}${credit ? `，收走以后给您${credit}` : ''}。给您约下来，好吗？`,
  fetch: (
    /** @type {string} */ what,
    /** @type {string} */ when,
    /** @type {string} */ address,
    /** @type {string} */ price,
  ) => `约好了。${when}上门收${what}${address ? `，到${address}` : ''}。${price ? `请您准备${price}。` : ''}`,
  missed: (/** @type {string} */ what) => `上次没有人来收${what}，对不起。已经最先给您重新排了。`,
  some: (/** @type {string} */ name, /** @type {number} */ count) => (count > 1 ? `${name}，${count} 份` : name),
  mayOrder: (
    /** @type {string} */ goods,
    /** @type {string} */ total,
    /** @type {string} */ when,
    /** @type {string} */ address,
  ) => `${goods}，一共${total}。最晚${when}${address ? `送到${address}` : '在店里备好'}。给您下单，好吗？`,
  ordered: (
    /** @type {string} */ goods,
    /** @type {string} */ state,
    /** @type {string} */ when,
    /** @type {string} */ toPay,
  ) => `您买的${goods}，${state}。${when ? `时间大约是${when}。` : ''}${toPay ? `请您准备好${toPay}。` : ''}`,
  cannotDeliver: (/** @type {string} */ reason, /** @type {string} */ later, /** @type {string} */ pickup) =>
    `很抱歉，这个时间送不了。${reason}${later}${pickup}`,
  mayDeliverLater: (/** @type {string} */ when) => `可以在${when}给您送。`,
  mayPickUp: '您可以到店自提，不收配送费。',
  belowMinimum: (/** @type {string} */ sum, /** @type {string} */ pickup) =>
    `还差${sum}才能配送，您还要点别的吗？${pickup}`,
  noCourierYet: (/** @type {string} */ store) =>
    `您的订单还没有骑手接单。您可以再等等，也可以到${store}自提，不收配送费。您想选哪一种？`,
  codeOf: (/** @type {string} */ title, /** @type {string} */ digits) => `${title}：${digits}。`,
};
