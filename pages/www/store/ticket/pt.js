/// European Portuguese texts. The keys match those of zh.js.

export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  placedAt: time => `Encomendado: ${time}`,
  note: 'Nota',
  missing: 'Em falta',
  byWeight: 'Os artigos a peso são cobrados pelo peso real, até este valor',
  discount: 'Desconto',
  deliveryFee: 'Taxa de entrega',
  total: 'Total',
  paid: 'Pago. Nada a cobrar',
  collect: { cash: sum => `Cobrar em dinheiro: ${sum}`, card_at_door: sum => `Cobrar com cartão: ${sum}` },
  phoneEnding: digits => `telefone terminado em ${digits}`,
  invoice: 'Fatura em nome de',
  taxNumber: number => `NIF ${number}`,
  printing: 'Impressão de talões',
  fromDevice: 'Imprimir neste dispositivo',
  paper: 'Largura do papel',
  onAccept: 'Imprimir ao aceitar a encomenda',
  howTo:
    'Instale primeiro a impressora de talões neste dispositivo. Inicie o Chrome com --kiosk-printing para dispensar a janela de impressão. Enquanto ela está aberta, não há aviso sonoro.',
  testPrint: 'Imprimir página de teste',
};
