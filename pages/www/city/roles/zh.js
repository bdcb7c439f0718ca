/// Chinese texts. en.js has the same keys.
export default {
  atOnce: '该角色会在所有设备上立即失效，其他角色不受影响。',
  linksEnd: '对方以该角色生成的邀请链接将失效。',
  ownRole: '这是您自己的账号，移除后将无法再使用运营后台。',
  lastOne: '没有其他人拥有该角色。请先邀请他人，否则相关工作将无人处理。',
  others: (/** @type {number} */ count) => `拥有该角色的其他账号：${count}`,
  stillOpen: '尚未了结的事项',
  stays: '移除角色不会取消以上任何事项。',
  nothingOpen: '没有未了结的事项。',
  open: {
    requests: '待审批的预约',
    bookings: '未开始的预约',
    loans: '使用中的场地和工具',
    orders: '进行中的订单',
    deliveries: '进行中的配送',
    cash: '待上交的现金',
    stops: '今天剩余的停靠点',
    mandates: '由其代办的居民',
    activities: '进行中的订单、借用和上门回收',
    credit: '回收余额',
  },
};
