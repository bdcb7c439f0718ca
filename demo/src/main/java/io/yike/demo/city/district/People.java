package io.yike.demo.city.district;

import io.yike.demo.city.district.Rider.Fleet;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;

/// Generates couriers and the names of residents.
public final class People {

    private static final List<Name> SURNAMES = names("""
            林Lin 王Wang 赵Zhao 陈Chen 徐Xu 孙Sun 高Gao 何He 马Ma 罗Luo 唐Tang 宋Song 方Fang 叶Ye 沈Shen 魏Wei""");
    private static final List<Name> GIVEN_NAMES = names("""
            悦Yue 明Ming 浩Hao 静Jing 磊Lei 娜Na 强Qiang 睿Rui 婷Ting 文Wen 欣Xin 燕Yan 珍Zhen 波Bo 飞Fei 兰Lan""");

    /// The couriers' given names. There is one per courier, so that no two have the same name.
    private static final List<Name> COURIER_GIVEN_NAMES = names("""
            志强Zhiqiang 建军Jianjun 海涛Haitao 晓东Xiaodong 俊杰Junjie 春梅Chunmei 国庆Guoqing 永康Yongkang
            立新Lixin 德华Dehua 秀英Xiuying 家豪Jiahao 振宇Zhenyu 小龙Xiaolong 丽萍Liping 卫东Weidong
            宏伟Hongwei 金宝Jinbao 玉琴Yuqin 长青Changqing 大鹏Dapeng 子轩Zixuan 红霞Hongxia 学友Xueyou
            天佑Tianyou 庆丰Qingfeng 美玲Meiling 世杰Shijie 光辉Guanghui 亚军Yajun 淑芬Shufen 少华Shaohua
            东升Dongsheng 正阳Zhengyang 雪莲Xuelian 宝山Baoshan 兴旺Xingwang 冠宇Guanyu 彩云Caiyun 平安Ping'an""");

    private static final List<Fleet> FLEETS = List.of(Fleet.values());

    private People() {}

    /// A resident's name, such as `林悦` and `Lin Yue`.
    public static Name name(SeededRandom random) {
        return full(random.oneOf(SURNAMES), random.oneOf(GIVEN_NAMES));
    }

    /// The surname for this number. Any sixteen consecutive numbers give different surnames.
    public static Name surname(int number) {
        return SURNAMES.get(number % SURNAMES.size());
    }

    static Rider rider(long seed, int number, Streets streets) {
        var random = SeededRandom.of(seed, "rider/" + number);
        var surname = random.oneOf(SURNAMES);
        return new Rider(
                full(surname, random.oneOf(GIVEN_NAMES)).en() + " " + (number + 1),
                full(surname, COURIER_GIVEN_NAMES.get(number)),
                "+86190%08d".formatted(number + 1),
                FLEETS.get(number % FLEETS.size()),
                streets.house(random).point(),
                Duration.ofMillis(random.between(300, 2_000)),
                random.between(0.0, 0.12),
                random.chance(0.2) ? 0.03 : 0);
    }

    private static Name full(Name surname, Name given) {
        return new Name(surname.zh() + given.zh(), surname.en() + " " + given.en());
    }

    private static List<Name> names(String text) {
        return Pattern.compile("(\\p{IsHan}+)(\\S+)")
                .matcher(text)
                .results()
                .map(name -> new Name(String.valueOf(name.group(1)), String.valueOf(name.group(2))))
                .toList();
    }
}
