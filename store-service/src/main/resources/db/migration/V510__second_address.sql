ALTER TABLE store ADD COLUMN second_address text;
ALTER TABLE store_claim ADD COLUMN second_address text;

-- A listing carries the second address, so a change of it publishes the listing again.
CREATE OR REPLACE FUNCTION list_store_anew() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (NEW.name, NEW.second_name, NEW.address, NEW.second_address, NEW.latitude, NEW.longitude, NEW.hours,
        NEW.capabilities, NEW.chain_id, NEW.availability, NEW.available_until, NEW.confirmed_by IS NULL)
       IS DISTINCT FROM
       (OLD.name, OLD.second_name, OLD.address, OLD.second_address, OLD.latitude, OLD.longitude, OLD.hours,
        OLD.capabilities, OLD.chain_id, OLD.availability, OLD.available_until, OLD.confirmed_by IS NULL) THEN
        NEW.listed := false;
    END IF;
    RETURN NEW;
END $$;
