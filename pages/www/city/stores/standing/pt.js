/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Mudança de dono ou encerramento',
  actions: { suspended: 'Suspender', retired: 'Desativar', active: 'Reativar' },
  meanings: {
    suspended:
      'A loja não recebe pedidos até que a reative, e não pode reabrir sozinha. Os moradores leem que está fechada de momento.',
    retired:
      'A loja fecha definitivamente e deixa de aparecer nas proximidades. Os pedidos, recibos e extratos mantêm-se. Os webhooks, a impressora e os convites abertos são removidos.',
    active: 'A loja volta a receber pedidos dentro do seu horário.',
  },
  reason: 'Motivo',
  reasonMeans: 'A loja vê-o, mas os moradores não',
  cancelAccepted: 'Cancelar os pedidos aceites. Os clientes não pagam nada e são avisados',
  removeLogins: 'Remover os acessos da loja',
  removeConnections:
    'Remover os acessos, webhooks, impressora e convites abertos. As contas de pagamento precisam de nova confirmação',
  phone: 'Telefone da loja',
  phoneMeans: 'Recebe o SMS sobre encomendas à espera. Se ficar vazio, o número anterior é removido',
  removeLicences: 'Remover as licenças do dono anterior',
  newOwner: 'Novo dono',
  newOwnerMeans:
    'Os recibos antigos mantêm o vendedor anterior. O novo dono fica com os artigos, as avaliações e as encomendas em curso, mas não vê as anteriores. As encomendas fixas são removidas, e as suas refeições ainda em aberto são canceladas. Verifique depois as contas de pagamento.',
  recordOwner: 'Registar o novo dono',
  ownerRecorded: 'Registado. Convide o novo dono nos acessos.',
  stillOpen: 'Ainda em aberto',
  nothingOpen: 'A loja não tem pedidos em aberto, saldo nem acessos.',
  waitingOrders: 'Pedidos ainda não aceites',
  acceptedOrders: 'Pedidos aceites',
  ordersUnderWay: 'Pedidos a caminho',
  areDelivered: 'A entrega continua',
  openRounds: 'Compras em grupo abertas',
  openClaims: 'Pedidos de reembolso em aberto',
  storeOwes: 'A loja deve',
  storeIsOwed: 'A loja tem a receber',
  logins: 'Acessos',
  loginsMean: 'Podem ver os pedidos e o extrato até serem removidos',
  ifClosed: {
    waiting: 'Passam para outra loja, ou terminam sem custos',
    accepted: 'A loja pode concluí-los, se não os cancelar',
    rounds: 'São canceladas sem custos',
    claims: 'Decida-os em Requer atenção. Um reembolso pode alterar o saldo',
    balance: 'Acerte-o nas contas',
  },
  ifSold: {
    waiting: 'O vendedor será o novo dono. Os das encomendas fixas são cancelados',
    accepted: 'Mantêm o vendedor anterior',
    rounds: 'O novo dono fornece-as',
    claims: 'Decida-os primeiro em Requer atenção. Um reembolso posterior entra no extrato do novo dono',
    balance: 'Acerte-o primeiro com o dono anterior, ou passa para o novo',
  },
};
