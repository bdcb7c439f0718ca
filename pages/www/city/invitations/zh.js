/// Chinese texts.
export default {
  inviteByLink: '生成邀请链接',
  invitation: '邀请',
  link: '链接',
  linkMeans: '请把链接发给本人。链接只能用一次，只显示这一次；同一身份此前未使用的链接随即失效。',
  validUntil: (/** @type {string} */ time) => `${time} 前有效。`,
  done: '完成',
  openInvitations: '未接受的邀请',
  invited: (/** @type {string} */ role) => `已邀请：${role}`,
  revoke: '撤销',
  revoked: '链接已失效',
  addPerson: '添加人员',
  staffElsewhere: '添加骑手，或门店、共享设施、清运队的员工，请打开对应的详情页。',
  way: '方式',
  next: '下一步',
};
