/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  cancelled: booking => `Cancelada: ${booking}`,
  moved: booking => `Novo horário: ${booking}`,
  delayed: booking => `Ainda sem unidade: ${booking}`,
  delayedWhy: 'As unidades estão em atraso, danificadas ou perdidas. O morador foi avisado e pode cancelar sem custos.',
  corrected: booking => `Corrigida: ${booking}`,
  refunded: booking => `Reembolso ou dispensa: ${booking}`,
  reasons: {
    withdrawn: 'O morador cancelou-a.',
    cancelled_by_keeper: 'A equipa cancelou-a.',
    changed_by_keeper: 'A equipa alterou o horário.',
    closed: 'O horário foi fechado ou bloqueado.',
    unavailable: 'O artigo não foi devolvido a tempo.',
    worker_absent: 'Nenhum profissional chegou a tempo.',
  },
  movedByResident: 'O morador alterou o horário.',
  keeps: sum => `O espaço fica com ${sum}.`,
  noFee: 'Não é cobrada nenhuma taxa.',
  fee: sum => `A taxa é de ${sum}.`,
  facilityBears: sum => `O espaço suporta ${sum}.`,
  cityBears: sum => `A cidade suporta ${sum}.`,
  payCash: 'Devolva-o em dinheiro e registe-o nas receitas.',
};
