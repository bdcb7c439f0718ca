-- A vending machine or a micro-market. It counts as paused after paused_after, which each heartbeat renews.
ALTER TABLE store
    ADD COLUMN unattended boolean NOT NULL DEFAULT false,
    ADD COLUMN paused_after timestamptz,
    ADD CONSTRAINT unattended_accepts_automatically CHECK (auto_accept OR NOT unattended) NOT VALID,
    ADD CONSTRAINT only_unattended_sends_heartbeats CHECK (unattended OR paused_after IS NULL) NOT VALID;

-- The default is for the orders of earlier releases, which did not store the payment method: no machine takes them.
ALTER TABLE routing ADD COLUMN paid_at_hand_over boolean NOT NULL DEFAULT true;
