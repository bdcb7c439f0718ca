-- These messages name no place, so they ask the buyer to open the order.
update message set variant = 'no_name' where variant = 'round';
