/// Portuguese texts. The keys match those of zh.js.

/** @param {number} metres */
const length = metres =>
  metres < 1000 ? `${metres} m` : `${(Math.round(metres / 100) / 10).toLocaleString('pt-PT')} km`;

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  why: 'Porquê esta loja?',
  rule: 'As lojas com todos os artigos vêm primeiro. A mais rápida recebe a encomenda.',
  named: 'A encomenda foi feita apenas a esta loja.',
  chosen: 'Escolhida',
  skipped: 'Não escolhida',
  slower: 'Mais lenta',
  farther: 'Tão rápida, mas não mais perto',
  lacksItems: 'Faltam alguns artigos',
  total: minutes => `${minutes} min no total`,
  away: metres => `${length(metres)} em linha reta`,
  byRoad: (metres, minutes) => `Por estrada: ${length(metres)}, ${minutes} min`,
  straight: (metres, minutes) => `Linha reta: ${length(metres)}, estimativa de ${minutes} min`,
  estimated: (metres, minutes) => `${length(metres)}, ${minutes} min (estimativa em linha reta, não por estrada)`,
  reasons: {
    out_of_reach: 'Não entrega aqui',
    store_closed: 'Fechada',
    store_busy: 'Ocupada',
    store_paused: 'Em pausa',
    load_cap: 'Tem demasiadas encomendas',
    licence_missing: 'Falta uma licença necessária',
    capability_missing: 'Não tem estes produtos agora',
    item_not_carried: 'Não vende estes artigos',
    item_sold_out: 'Esgotado',
    price_higher: 'Mais cara',
    no_courier: 'Sem estafetas de serviço',
    outside_delivery_hours: 'Fora do horário de entregas',
    promise_unreachable: 'Demasiado lenta',
    window_unreachable: 'Não cumpre o horário escolhido',
    declined: 'Recusou',
    offer_expired: 'Não respondeu',
    withdrawn: 'Proposta retirada',
  },
};
