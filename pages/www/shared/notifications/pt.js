/// European Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'Notificações',
  about: {
    resident: 'Entregas, reservas, encomendas e reembolsos',
    store: 'Novas encomendas, mesmo com esta página fechada',
    courier: 'Novas propostas, mesmo com esta página fechada',
    keeper: 'Pedidos de reserva, mesmo com esta página fechada',
    crew: 'Avisos por email',
    operator: 'Um email de resumo quando há assuntos pendentes',
  },
  turnOn: 'Ativar neste dispositivo',
  turnOff: 'Desativar neste dispositivo',
  isOn: 'Este dispositivo mostra notificações até terminar a sessão.',
  blocked: 'As notificações estão bloqueadas. Permita-as para este site nas definições do navegador.',
  unsupported: 'Este navegador não mostra notificações.',
  addToHomeScreen:
    'Para receber notificações, toque em Partilhar e em Adicionar ao ecrã principal. Depois abra a aplicação a partir daí.',
  noPushService: 'O navegador não conseguiu contactar o serviço de notificações. Tente de novo ou use outro navegador.',
  channels: { wechat: 'WeChat', sms: 'SMS', email: 'Email' },
  noAddress: { wechat: 'Sem conta associada', sms: 'Sem número de telemóvel', email: 'Sem endereço' },
  otherMessagesOnly: 'Só para outras mensagens, como avisos',
  announcements: 'Enviar-me avisos',
  linkWeChat: 'Associar o WeChat',
  openInWeChat: 'Para receber mensagens no WeChat, abra esta página no WeChat e associe a sua conta.',
  on: 'Ativado',
  off: 'Desativado',
  enable: 'Ativar',
  disable: 'Desativar',
  firstThatWorks: 'Usamos o primeiro destes meios que chegar até si. Os códigos de verificação são sempre enviados.',
};
