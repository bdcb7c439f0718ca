/// Chinese texts of the fields for a second name.
export default {
  name: '第二语言名称（选填）',
  place: '地点的第二语言名称（选填）',
  address: '第二语言地址（选填）',
};
