/// Chinese texts. en.js has the same keys.
export default {
  cancelled: (/** @type {string} */ booking) => `已取消：${booking}`,
  moved: (/** @type {string} */ booking) => `时间已改为：${booking}`,
  delayed: (/** @type {string} */ booking) => `暂无工具可借：${booking}`,
  delayedWhy: '工具逾期未还、已损坏或已遗失。居民已收到通知，可以免费取消。',
  corrected: (/** @type {string} */ booking) => `已更正：${booking}`,
  refunded: (/** @type {string} */ booking) => `已退款或减免：${booking}`,
  reasons: {
    withdrawn: '居民自行取消。',
    cancelled_by_keeper: '由工作人员取消。',
    changed_by_keeper: '由工作人员修改。',
    closed: '原时段已关闭或暂停预约。',
    unavailable: '物品未及时归还。',
    worker_absent: '服务人员未按时上门。',
  },
  movedByResident: '居民自行修改。',
  keeps: (/** @type {string} */ sum) => `本设施收取 ${sum}。`,
  noFee: '不收取费用。',
  fee: (/** @type {string} */ sum) => `费用为 ${sum}。`,
  facilityBears: (/** @type {string} */ sum) => `${sum} 由本设施承担。`,
  cityBears: (/** @type {string} */ sum) => `${sum} 由运营方承担。`,
  payCash: '请当面退还现金，并在“收入”里登记。',
};
