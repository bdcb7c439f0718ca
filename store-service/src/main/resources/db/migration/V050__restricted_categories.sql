-- The item categories that require a licence: one row, which operators edit. The list is applied when an item is read
-- for sale, so it also covers the items that earlier releases stored.
CREATE TABLE restricted_categories (
    only_row   boolean PRIMARY KEY DEFAULT true CHECK (only_row),
    by_licence jsonb NOT NULL,
    exceptions jsonb NOT NULL,
    version    bigint NOT NULL,
    updated_by text,
    updated_at timestamptz
);

INSERT INTO restricted_categories (version, by_licence, exceptions) VALUES (1, '{
  "MEDICINE": [
    "*药", "*药品", "*药物", "药品*", "医药", "药房", "药店", "*中药材",
    "*medicine", "*medication", "*drug", "pharmacy", "pharmaceuticals", "OTC", "painkillers", "pain relief",
    "analgesics", "antibiotics",
    "medicamento*", "remédio*", "fármaco*", "farmácia", "MNSRM", "MSRM", "analgésico*", "antibiótico*"],
  "ALCOHOL": [
    "*酒", "酒水", "酒品", "*酒精饮料", "*酒精饮品", "香槟", "威士忌", "白兰地", "伏特加",
    "alcohol", "alcoholic drinks", "alcoholic beverages", "*wine", "*beer", "*lager", "*ale", "*cider", "spirits",
    "*liquor", "*liqueur", "*whisky", "*whiskey", "*vodka", "*gin", "*rum", "*brandy", "champagne",
    "álcool", "bebida alcoólica*", "bebida espirituosa*", "bebida branca*", "espirituosas", "destilados", "garrafeira",
    "vinho*", "cerveja*", "sidra*", "espumante*", "champanhe*", "licor*", "licores*", "aguardente*", "cachaça*"],
  "TOBACCO": [
    "烟", "*香烟*", "*卷烟*", "*电子烟*", "*烟草*", "*烟酒", "*雪茄", "烟丝",
    "*tobacco", "tobacco products", "*cigarette", "*cigar", "cigarillos", "vapes",
    "tabaco*", "tabacaria", "cigarro*", "cigarrilha*", "charuto*"]
}', '[
    "*料酒", "*碘酒", "*山药", "*芍药", "*农药", "*蟑螂药", "*鼠药", "*虫蚁药", "*杀虫药", "无醇*", "无酒精*", "非酒精*",
    "不含酒精*", "酒水饮料",
    "non-alcoholic*", "alcohol-free*", "*cooking wine", "*ginger beer", "*ginger ale", "*root beer",
    "*sem álcool"
]');
