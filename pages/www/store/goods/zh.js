/// Chinese texts.
export default {
  weighHow: (/** @type {string} */ weight, /** @type {string} */ price) =>
    `订了 ${weight}，${price}。输入重量，或扫秤上的标签。超出的部分不多收钱。`,
  whatIsSoldOut: '哪些商品已售罄？',
  goesOffSale: '缺货的商品将停售，可售库存清零，盘点或入库后恢复。不计库存的商品明天自动恢复。',
  declineOrder: '确认拒单',
  refundLater: '商品已恢复库存，请稍后在“经营”中办理退款。',
  whatIsSaleable: '哪些商品可以再次销售？',
  restockMeans:
    '勾选的商品会加回库存；已向顾客收钱的，会退给顾客，补贴也一并退回。属于骑手责任的，其余商品由承运方赔偿。',
  addToStock: '加回库存',
  missingSince: (/** @type {string} */ time) => `${time} 报了缺货，盘点后恢复售卖`,
  countIt: '盘点',
  soldBy: '计价方式',
  byPiece: '计件',
  byWeight: '称重',
  pounds: '店里有多少（磅）',
  kilograms: '店里有多少（千克）',
  barcodeNumber: (/** @type {number} */ number) => `条码 ${number}`,
  addBarcode: '再加一个条码',
  barcodeTaken: '这个条码已用于另一件商品。',
  scaleLabels: '条码秤标签',
  layouts: '标签格式，多个用空格隔开',
  layoutsMean:
    '13 位条码，每位写一个字符：数字是固定前缀，I 是货号，W 是克数，P 是金额（不带小数点），X 忽略，C 是校验位。例如 2XIIIIIWWWWWC、23IIIIIPPPPPC。',
  layoutWrong: '格式要有 13 个字符，以数字开头、以 C 结尾，包含 I，以及 W 或 P 中的一种。',
};
