/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  allowed: 'Pode criar encomendas já pagas',
  testsOn: 'Pode fazer encomendas de teste',
  testsOff: 'Encomendas de teste desligadas',
  testsMean: 'Os seus programadores usam encomendas de teste, que não chegam a lojas, estafetas nem contas.',
  turnTestsOn: 'Permitir encomendas de teste',
  turnTestsOff: 'Desligar encomendas de teste',
  testsBySetting: 'A definição YIKE_SANDBOX_PLATFORMS continua a permitir as suas encomendas de teste.',
  notAllowed: 'Os clientes pagam através do Yike ou na entrega',
  paidAlreadyMeans:
    'Numa encomenda já paga, a plataforma cobra ao cliente e faz os reembolsos. Fica a dever-lhe os artigos e a entrega.',
  allow: 'Permitir encomendas já pagas',
  allowMeans:
    'As lojas e os estafetas têm a receber mesmo que a plataforma não lhe pague. Permita isto apenas com um contrato.',
  forbid: 'Deixar de aceitar encomendas já pagas',
  forbidMeans: 'As novas encomendas deste tipo são recusadas. As existentes continuam.',

  merchants: 'Pagamentos online a esta loja',
  paidDirectly: 'Os clientes pagam diretamente a esta loja, que lhe fica a dever a taxa de entrega e a comissão.',
  doorOnly: 'Esta loja só aceita pagamento na entrega até confirmar um identificador de comerciante.',
  notInUse:
    'Os pagamentos online vão para a sua conta. Estes identificadores são usados quando a cidade passar a pagar diretamente às lojas.',
  facility: {
    merchants: 'Pagamentos online a este espaço',
    notInUse:
      'Os pagamentos online vão para a sua conta. Introduza um identificador para que os residentes paguem diretamente a este espaço.',
    paidDirectly: 'Os residentes pagam as taxas e as cauções diretamente a este espaço.',
    doorOnly: 'Os residentes não podem pagar a este espaço com estes prestadores até confirmar o identificador.',
  },
  providers: { wechatpay: 'WeChat Pay', alipay: 'Alipay', stripe: 'Stripe' },
  ids: {
    wechatpay: 'Identificador de subcomerciante (sub_mchid)',
    alipay: 'Token de autorização (app_auth_token)',
    stripe: 'Conta associada (acct_…)',
  },
  ways: {
    wechat_jsapi: 'No WeChat (JSAPI)',
    wechat_h5: 'Outros navegadores de telemóvel (H5)',
    wechat_native: 'Código QR no computador (Native)',
    alipay_wap: 'Navegadores de telemóvel',
    alipay_page: 'Computadores',
  },
  h5Means: 'Só se o WeChat Pay tiver aprovado o H5 para esta conta',
  deduct: 'Deduzir a taxa de entrega e a comissão',
  sharingMeans: 'A loja tem de ter autorizado a partilha de receitas (分账). O que exceder o limite fica em dívida',
  feeMeans: 'A Stripe retira-as de cada pagamento como comissão da plataforma',
  deducted: 'A sua parte é deduzida',
  notDeducted: 'A sua parte fica em dívida',
  states: { missing: 'Sem identificador', unconfirmed: 'Por confirmar', confirmed: 'Confirmado' },
  enter: 'Introduzir',
  change: 'Alterar',
  enterMeans: 'Os clientes só podem pagar com este prestador depois de confirmar o identificador.',
  confirm: 'Confirmar',
  confirmId: 'Confirmar o identificador',
  confirmMeans:
    'Verifique junto do prestador que a conta pertence a este beneficiário. Depois, volte a introduzir o identificador que lá consta.',
  warnings: {
    operator_pays_fees:
      'A Stripe cobra-lhe a si as taxas dos pagamentos desta conta, e a sua contabilidade não as mostra. Para o evitar, crie uma nova conta que pague as suas próprias taxas.',
    operator_covers_losses:
      'Se os reembolsos ou as contestações deixarem esta conta Stripe com saldo negativo, a responsabilidade é sua.',
    not_checked:
      'A sua chave Stripe não pode ler esta conta, que por isso não foi verificada. Permita que a chave leia as contas Connect e confirme de novo.',
  },
  renewal: 'A mesma conta Alipay voltou a autorizar',
  renewalMeans: 'Os pagamentos anteriores e os seus reembolsos passam a usar o novo token',
  remove: 'Remover',
  removeId: 'Remover o identificador',
  removeMeans: 'Os clientes deixam de poder pagar para esta conta. Os pagamentos anteriores podem ser reembolsados.',
};
