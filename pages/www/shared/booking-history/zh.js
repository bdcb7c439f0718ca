/// Chinese texts.
export default {
  title: '更正和退款',
  kinds: {
    revived: '已恢复爽约的预约',
    lent_early: '提前开始，不另收费',
    fewer_units: '借出数量减少',
    unit_swapped: '已更换物品',
    unit_lost: '物品遗失',
    cut_short: '工作人员提前结束',
    hand_out_undone: '已撤销借出',
    return_undone: '已撤销归还',
    continues: '延续此前的预约',
    cash_undone: '已撤销现金收款',
    no_show_excused: '已免记爽约',
  },
  corrected: '已更正',
  to: {
    original_payment: '退款',
    cash: '现金退款，向管理员领取',
    waived: '已减免',
  },
  pending: '处理中',
  failed: '支付机构拒绝了退款',
  otherBooking: '打开另一条预约',
  reasons: {
    faulty: '物品有故障',
    not_usable: '场地无法使用',
    charged_by_mistake: '误收费',
    goodwill: '善意补偿',
    other: '其他原因',
  },
};
