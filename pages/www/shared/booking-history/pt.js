/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Correções e reembolsos',
  kinds: {
    revived: 'Falta reposta',
    lent_early: 'Começou mais cedo, sem custo',
    fewer_units: 'Entregues menos artigos',
    unit_swapped: 'Artigo trocado',
    unit_lost: 'Artigo perdido',
    cut_short: 'Terminada mais cedo pelo responsável',
    hand_out_undone: 'Entrega anulada',
    return_undone: 'Devolução anulada',
    continues: 'Continua uma reserva anterior',
    cash_undone: 'Pagamento em dinheiro anulado',
    no_show_excused: 'Falta justificada',
  },
  corrected: 'Corrigida',
  to: {
    original_payment: 'Reembolso',
    cash: 'Reembolso em dinheiro, pelo responsável',
    waived: 'Dispensado',
  },
  pending: 'Em curso',
  failed: 'Recusado pelo prestador de pagamentos',
  cancellationReasons: {
    resident_asked: 'A pedido do morador',
    not_usable: 'A sala ou o artigo não pode ser usado',
    needed_otherwise: 'O horário é necessário para outro fim',
    no_staff: 'Não há pessoal disponível',
    other: 'Outro motivo',
  },
  paidBack: {
    alipay: sum => `O valor de ${sum} volta para o Alipay.`,
    wechat: sum => `O valor de ${sum} volta para o WeChat Pay.`,
    online: sum => `O valor de ${sum} volta para o cartão ou a conta de origem.`,
    hold: sum => `A retenção de ${sum} no cartão ou na carteira é libertada.`,
    cash: sum => `O responsável devolve ${sum} em dinheiro.`,
  },
  otherBooking: 'Abrir a outra reserva',
  reasons: {
    faulty: 'O artigo estava avariado',
    not_usable: 'Não foi possível usar a sala',
    charged_by_mistake: 'Cobrado por engano',
    goodwill: 'Cortesia',
    other: 'Outro motivo',
  },
};
