-- The tariff at the time of the offer, for a delivery whose destination changes afterwards.
-- Null for offers of earlier releases, which keep the settings' tariff.
ALTER TABLE courier_offer
    ADD COLUMN pay_base          bigint,
    ADD COLUMN pay_base_metres   bigint,
    ADD COLUMN pay_per_kilometre bigint;
