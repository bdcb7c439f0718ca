/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: order => `Cancelar ${order}?`,
  why: 'Motivo',
  reasons: {
    ordered_by_mistake: 'Registada por engano',
    changed_mind: 'O cliente cancelou',
    item_sold_out: 'Esgotado',
    store_too_busy: 'Muito movimento',
    store_closed: 'Loja fechada',
    other: 'Outro',
  },
  free: 'O cliente não paga nada, e a loja também não.',
  tripIsYours: 'O saco volta para a loja. O cliente não paga nada, e a loja paga a viagem do estafeta.',
  bringBack: 'O cliente não paga nada. Traga o saco de volta à loja.',
  customerPays: fee => `O saco já saiu, por isso o cliente paga ${fee}.`,
  payBack: amount => `Devolva ${amount} ao cliente e registe-o em Vendas.`,
  passOn: 'Passar a outra loja',
  passOnMeans: 'A encomenda segue para a próxima loja. Se não houver, termina sem custos.',
  passedOn: 'Encomenda passada a outra loja',
  cancel: 'Cancelar encomenda',
  cancelled: 'Encomenda cancelada',
  ended: 'Esta encomenda já terminou.',
};
