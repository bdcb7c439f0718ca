/// Chinese texts that the resident's pages share.
export default {
  tabs: { home: '首页', orders: '订单', codes: '我的码', me: '我的' },
  tomorrow: '明天',
  minutesLong: (/** @type {number} */ count) => `${count} 分钟`,
  hoursLong: (/** @type {number} */ count) => `${count} 小时`,
  dayAtTime: (/** @type {string} */ day, /** @type {string} */ time) => `${day} ${time}`,
  daysLong: (/** @type {number} */ count) => `${count} 天`,
  walk: (/** @type {number} */ minutes) => `步行 ${minutes} 分钟`,
  older: '加载更多',
  lost: '正在重连，当前显示的是上次的内容。',
  nearMe: '使用当前位置',
  whereAreYou: '开启定位后按距离排序',
  noPlace: '无法获取位置，已按名称排序。',

  listen: '朗读',
  silence: '停止朗读',

  photo: '拍照',
  photoNumber: (/** @type {number} */ number) => `照片 ${number}`,
  removePhoto: (/** @type {number} */ number) => `删除照片 ${number}`,
  sendingPhoto: '照片上传中',

  actingFor: (/** @type {string} */ name) => `正在为${name}代办`,
  receipt: '收据',
  another: '切换',
};
