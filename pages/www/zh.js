/// Chinese texts of the landing page.
export default {
  whoAreYou: '请选择身份',
  hello: (/** @type {string} */ name) => (name ? `${name}，您好` : '您好'),
  noPageYet: '您的账号仅可调用接口，没有对应的页面。',
  join: '申请成为门店或骑手',
  circles: '生活圈公示',
  health: '服务状态',
  around: {
    all: '从家里走 5、10 和 15 分钟能到的地方',
    shop: '便利店',
    recycling: '回收点',
    kitchen: '共享厨房',
    tools: '工具',
    pharmacy: '药店',
    market: '菜市场',
    room: '活动室',
  },
  doors: {
    resident: { who: '我是居民', what: '买东西、借用预约、旧物回收' },
    store: { who: '我是商家', what: '接单、备货、管库存' },
    courier: { who: '我是骑手', what: '接单、配送、查收入' },
    fleet: { who: '我是车队管理员', what: '配送、骑手、现金和报酬' },
    keeper: { who: '我是场地管理员', what: '预约、借出、归还' },
    crew: { who: '我是收运员', what: '今日路线、上门回收' },
    city: { who: '我是城区运营员', what: '今日概况、待处理事项、网点规划' },
    developer: { who: '我是开发者', what: 'API 密钥、Webhook、订单日志' },
  },
};
