package io.yike.platformtests.opening;

import io.yike.osm.ExtractWriter;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.ZoneId;

/// What differs between the cities that the test opens.
///
/// @param phone as people type it there, without its last digit
/// @param itemFile the store's spreadsheet, as Excel saves it there
/// @param item the name of its first item, which costs 1.20
record District(
        String name,
        String country,
        ZoneId zone,
        String language,
        String sign,
        double lat,
        double lng,
        String phone,
        String itemFile,
        Charset charset,
        String item) {

    static final District PORTO = new District(
            "Porto",
            "PT",
            ZoneId.of("Europe/Lisbon"),
            "pt",
            "€",
            41.144,
            -8.612,
            "912 345 67",
            """
            Código de barras;Descrição;Preço;Stock\r
            5601234567892;Pão de água;1,20;40\r
            5601234567885;Café moído;3,49;12\r
            """,
            Charset.forName("windows-1252"),
            "Pão de água");

    static final District QINGLU = new District(
            "青芦区",
            "CN",
            ZoneId.of("Asia/Shanghai"),
            "zh",
            "¥",
            31.2304,
            121.4737,
            "138 0000 001",
            "条码,商品名称,售价,库存\r\n6901234567892,茉莉花茶,1.20,40\r\n6901234567885,纯牛奶,3.49,12\r\n",
            Charset.forName("GB18030"),
            "茉莉花茶");

    /// The OpenStreetMap extract for the city: Porto's real streets if `-Dyike.porto` names them, else a generated
    /// grid.
    Path extract(Path folder) throws IOException {
        String porto = System.getProperty("yike.porto");
        return country.equals("PT") && porto != null
                ? Path.of(porto)
                : ExtractWriter.grid(lat, lng, 21, 150).write(folder.resolve("grid.osm.pbf"));
    }

    /// An amount such as `1.20`, as people type it there.
    String typed(String amount) {
        return country.equals("PT") ? amount.replace('.', ',') : amount;
    }
}
