package io.yike.recycling.setup;

/// Something that an operator must set up before residents can use a service.
enum SetupStep {
    PLANT,
    CREW,
    ITEM,
    SLOT,
    POINT,
    DEVICE,
    PRICE
}
