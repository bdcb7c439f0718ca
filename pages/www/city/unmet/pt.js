/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  nobodyCould: 'encomendas não satisfeitas',
  weeks: 'Semanas',
  weekFrom: day => `Semana de ${day}`,
  everyReason: 'Todos os motivos',
  unmet: {
    out_of_reach: { what: 'Sem loja perto', helps: 'Abrir uma' },
    store_closed: { what: 'Fechada', helps: 'Alargar horário' },
    store_busy: { what: 'Ocupada', helps: 'Mais pessoal' },
    licence_missing: { what: 'Sem licença', helps: 'Obter licenças' },
    capability_missing: { what: 'Sem o serviço', helps: 'Mais serviços' },
    item_not_carried: { what: 'Sem o artigo', helps: 'Mais variedade' },
    item_sold_out: { what: 'Esgotado', helps: 'Mais stock' },
    price_higher: { what: 'Mais caro na loja', helps: 'Rever preços' },
    promise_unreachable: { what: 'Fora do prazo', helps: 'Mais estafetas' },
    window_unreachable: { what: 'Não a essa hora', helps: 'Mais estafetas' },
    stores_declined: { what: 'As lojas recusaram', helps: 'Contactar as lojas' },
    routing_timeout: { what: 'Sem resposta das lojas', helps: 'Contactar as lojas' },
    store_unknown: { what: 'Loja inexistente', helps: 'Rever as lojas' },
    outside_delivery_hours: { what: 'Fora do horário de entregas', helps: 'Horário de entregas mais longo' },
    no_courier: { what: 'Sem estafeta', helps: 'Mais estafetas' },
  },
  fetchedThemselves: 'Para levantar',
  time: 'Hora',
  week: 'Semana',
  pieces: 'Unidades',
  where: 'Onde',
  when: 'Quando',
  unmetMap: 'Onde falharam encomendas; a lista mostra o mesmo',
  allServed: 'Toda a procura foi satisfeita',
  allServedMeans: 'As encomendas não satisfeitas aparecem aqui.',
};
