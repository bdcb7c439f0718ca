/// Chinese texts. The other languages have the same keys.
export default {
  importList: '导入清单',
  answers: {
    skip: '不导入',
    once: '只算一组回收箱',
    each: '每行各算一组回收箱',
  },
  changes: (/** @type {string} */ added, /** @type {string} */ changed, /** @type {string} */ unchanged) =>
    `新增 ${added}，修改 ${changed}，不变 ${unchanged}`,
  newBins: (/** @type {string} */ bins, /** @type {string} */ sensors) =>
    `新增 ${bins} 个回收箱${sensors ? `，连接 ${sensors} 个传感器` : ''}。不会停用任何回收点或回收箱。`,
  estimated: '表中没有的重量和体积按名称和收费估算，导入后可以修改。',
  importCount: {
    points: (/** @type {number} */ count) => `导入 ${count} 个回收点`,
    items: (/** @type {number} */ count) => `导入 ${count} 种物品`,
  },
  columns: {
    points: '清单必须有坐标。名称、点位编号、品类、箱数、容积、清运计划和传感器可以不填。',
    items: '清单必须有名称和收费两列。第二语言名称、规格、重量和体积可以不填。',
  },
  kilograms: (/** @type {string} */ number) => `${number} 公斤`,
  litres: (/** @type {string} */ number) => `${number} 升`,
  map: '清单中的回收点',
  whichMaterials: '没写品类的行，有哪些回收箱？',
  whatIs: (/** @type {string} */ word) => `“${word}”是什么品类？`,
  newMaterial: (/** @type {string} */ family) => `新品类，属于${family}`,
  howOften: (/** @type {string} */ text) => `“${text}”是多久一次？`,
  asMaterial: '按品类的清运计划',
  samePlace: '同一位置有多行时',
  network: '传感器所在的网络',
  withoutSensors: '不导入传感器',
  isNew: '新品类',
  load: (/** @type {string} */ bins, /** @type {string} */ perDay) =>
    `${bins} 个回收箱 · ${perDay ? `每个工作日约清运 ${perDay} 个` : '无清运计划，只在传感器报满时派车'}`,
  volume: '未填容积的回收箱（升）',
  schedule: '清运计划',
  noSchedule: '无清运计划',
  problems: {
    grid_unknown: '无法识别这种投影坐标，或这些位置不在本市。请导出为 WGS 84 经纬度。',
    too_large: '一次最多导入 20,000 行、20,000 个回收箱或 2,000 种物品。请拆分文件。',
  },
};
