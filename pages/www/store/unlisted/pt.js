/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  value: 'Valor dos artigos',
  badValue: 'Indique um valor acima de 0, como 25,50.',
  what: 'O que vai no saco (opcional)',
  example: 'Por exemplo: 2 sacos de mercearia',
  goods: 'Artigos',
  ageCheck: 'O estafeta verifica a idade do destinatário',
  mustBeListed: 'Álcool, tabaco e medicamentos têm de ser artigos registados. Use uma encomenda ao balcão.',
  looksRestricted: 'Isto parece álcool, tabaco ou um medicamento.',
  needsNoLicence: 'Não é álcool, tabaco nem medicamento',
  copyLink: 'Copiar a ligação de seguimento',
  linkMeans: 'Envie-a ao cliente. Mostra o percurso do estafeta e o código de entrega.',
};
