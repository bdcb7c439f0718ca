/// Chinese texts.
import { spaced } from '../../shared/spaced.js';

export default {
  previous: '上一周',
  next: '下一周',
  thisWeek: '本周',
  resource: '场地或工具',
  capacity: (/** @type {number} */ count) => `最多 ${count} 人`,
  bookedTools: (/** @type {number} */ count) => `本周有预约的工具：${count} 件`,
  search: '工具、编号或借用人',
  closed: '休息',
  blocked: '暂停预约',
  allDay: '全天',
  more: (/** @type {number} */ count) => `还有 ${count} 个`,
  bookOn: (/** @type {string} */ what, /** @type {string} */ day) => `预约${what}，${day}`,
  legend: { booked: '已预约', out: '使用中或已借出', asks: '待确认', overdue: '已逾期', ended: '已结束或暂停' },
  bars: '横条表示开放时间内已被预约的时段',
  nextToday: '今天接下来',
  nothingToday: '今天没有待办。',
  details: '详情和更多操作',
  nothingYet: '还没有场地或工具',
  block: '暂停时段',
  from: '开始时间',
  until: '结束时间',
  wholeDays: '不填表示全天',
  sameDay: '不填表示同一天',
  unblock: (/** @type {string} */ what) => spaced`恢复${what}的预约？`,
};
