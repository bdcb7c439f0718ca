/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  tabs: { now: 'Agora', accounts: 'Contas', couriers: 'Estafetas' },
  title: 'Frota',
  noFleet: 'Esta conta não pertence a nenhuma frota.',
  withCity: 'A sua conta com a cidade',
  statement: 'Extrato',
  couriers: 'Os seus estafetas',
  couriersMean: 'Receba o dinheiro dos estafetas ou pague-lhes e registe aqui.',
};
