/// Portuguese texts. The keys match those of zh.js.
export const isComplete = true;

/** @type {typeof import('./zh.js').default} */
export default {
  title: 'A ligação da sua loja',
  why: 'Quem a abre vê só os seus artigos, e as encomendas chegam só a si. A ligação nunca muda.',
  notYet: 'A ligação funciona depois de o operador aprovar a loja.',
  poster: 'Cartaz para a porta',
  print: 'Imprimir cartaz A4',
  scan: 'Leia o código e encomende',
  how: 'Veja os artigos e os preços no telemóvel, sem instalar nada.',
};
