ALTER TABLE membership
    DROP CONSTRAINT membership_role_check,
    ADD CONSTRAINT membership_role_check CHECK (role IN (
        'platform', 'chain', 'store', 'fleet', 'courier', 'resident', 'keeper', 'worker', 'crew', 'plant', 'agent',
        'device', 'operator', 'service')) NOT VALID;
