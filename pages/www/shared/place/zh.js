/// Chinese texts.

export default {
  noMap: '地图暂时无法显示。',
  missing: '请点地图，或者把纬度和经度都填上。',
  datum: '坐标系',
  datums: { gcj02: 'GCJ-02（高德、腾讯）', wgs84: 'WGS 84（GPS）', bd09: 'BD-09（百度）' },
  outside: (/** @type {string} */ name, /** @type {string} */ distance) =>
    `这个位置在${name || '本城区'}范围以外 ${distance}。`,
  swapped: '纬度和经度是不是填反了？',
  unsigned: '负号是不是漏填或多填了？西经和南纬是负数。',
  whichDatum: '坐标系选对了吗？GPS 用 WGS 84，高德和腾讯用 GCJ-02，百度用 BD-09。',
  onlyWgs84: '坐标系对吗？请填 WGS 84（GPS）的度数。',
  confirm: '如果位置没错，请再按一次按钮。',
};
