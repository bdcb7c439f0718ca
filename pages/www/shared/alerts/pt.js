/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Alertas com a página fechada',
  unreachable: {
    store: 'Com esta página fechada, não é avisado de novas encomendas.',
    facility: 'Com esta página fechada, não é avisado de pedidos de reserva.',
    courier: 'Com esta página fechada, não é avisado de novas propostas.',
  },
  setUp: 'Configurar alertas',
  channels: {
    push: 'Notificação do navegador',
    wechat: 'WeChat',
    sms: 'SMS',
    email: 'Email',
    webhook: 'Sistema próprio (webhook)',
  },
  states: {
    ready: 'Pronto',
    failing: 'Falhou',
    turned_off: 'Desativado',
    not_set_up: 'Por configurar',
  },
  add: 'Adicionar',
  change: 'Alterar',
  aboutSms: 'Só para uma encomenda prestes a perder-se. O telefone da loja tem de ser um telemóvel.',
  sendTest: 'Enviar um alerta de teste',
  outcomes: {
    sent: 'Teste enviado',
    failed: 'Teste não enviado',
    limit_reached: 'Sem mais SMS de teste hoje',
  },
  nothingSent: 'Nada foi enviado. Configure um canal e teste de novo.',
  checkArrival: 'Confirme que cada teste chegou. Um email pode estar no lixo eletrónico.',
  welcome: 'Como o podemos avisar?',
  welcomeSteps: 'Escolha pelo menos uma forma, para não ter de manter esta página aberta. Depois envie um teste.',
  done: 'Concluir',
  later: 'Configurar mais tarde',
};
