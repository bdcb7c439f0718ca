package io.yike.order.erasure;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/// Collects a resident's data from all services. If a service is unavailable, the whole export fails.
@Component
public class ExportResident {

    private final ResidentDataClients clients;
    private final JdbcClient jdbc;

    ExportResident(ResidentDataClients clients, JdbcClient jdbc) {
        this.clients = clients;
        this.jdbc = jdbc;
    }

    /// Returns the resident's data by service name. Do not call it in a transaction.
    public Map<String, Object> export(UUID residentId) {
        Map<String, Object> records = new LinkedHashMap<>(clients.records(residentId));
        records.put("order-service", localRecord(residentId));
        return records;
    }

    private Map<String, Object> localRecord(UUID residentId) {
        String record =
                jdbc.sql("""
                select json_build_object(
                    'orders', coalesce((
                        select json_agg(json_strip_nulls(json_build_object(
                            'orderId', o.id, 'kind', o.kind, 'fulfilment', o.fulfilment, 'state', o.status,
                            'placedAt', o.placed_at, 'endedAt', o.ended_at,
                            'platformId', case o.buyer_role when 'platform' then o.buyer_id end, 'storeId', o.store_id,
                            'goodsTotal', o.goods_total, 'deliveryFee', o.delivery_fee, 'currency', o.currency,
                            'paidBy', o.pay_by, 'reference', o.reference,
                            'place', json_build_object('lat', o.latitude, 'lng', o.longitude), 'address', c.address,
                            'recipientName', c.recipient_name, 'recipientPhone', c.recipient_phone,
                            'note', c.recipient_note, 'payerName', c.payer_name, 'payerPhone', c.payer_phone, 'bagName', c.bag_name,
                            'lines', (
                                select json_agg(json_build_object('sku', l.sku, 'name', l.name,
                                    'quantity', l.quantity, 'unitPrice', l.unit_price) order by l.line)
                                from order_line l where l.order_id = o.id),
                            'whatHappened', (
                                select json_agg(json_build_object('type', t.type, 'at', t.at) order by t.sequence)
                                from timeline_entry t where t.order_id = o.id),
                            'refunds', (
                                select json_agg(json_build_object('amount', r.amount, 'reason', r.reason,
                                    'status', r.status, 'requestedAt', r.requested_at) order by r.requested_at)
                                from refund r where r.order_id = o.id),
                            'refundClaims', (
                                select json_agg(json_build_object('reason', f.reason, 'amount', f.amount, 'note', f.note,
                                    'state', f.state, 'answer', f.answer, 'claimedAt', f.claimed_at) order by f.claimed_at)
                                from refund_claim f where f.order_id = o.id),
                            'rating', (
                                select json_build_object('stars', g.stars, 'comment', g.comment, 'reply', g.reply,
                                    'ratedAt', g.rated_at)
                                from rating g where g.order_id = o.id and not g.withdrawn),
                            'invoice', (
                                select json_build_object('title', i.title, 'taxNumber', i.tax_number, 'email', i.email,
                                    'requestedAt', i.requested_at, 'issuedAt', i.issued_at)
                                from invoice_request i where i.order_id = o.id),
                            'whoWasShownTheRecipient', (
                                select json_agg(json_build_object('reader', s.reader, 'at', s.read_at) order by s.read_at)
                                from recipient_reading s where s.order_id = o.id))) order by o.placed_at)
                        from orders o join order_contact c on c.order_id = o.id
                        where o.resident_id = :resident), '[]'),
                    'quotes', coalesce((
                        select json_agg(json_build_object('quoteId', q.id, 'askedAt', q.created_at, 'basket', q.basket)
                            order by q.created_at)
                        from quote q
                                where q.asked_by like 'resident:%' and q.asked_by = 'resident:' || :resident::text), '[]'),
                    'programmes', coalesce((
                        select json_agg(json_strip_nulls(json_build_object(
                            'programme', p.name, 'officeId', p.platform_id, 'name', m.name, 'reference', m.reference,
                            'phone', m.phone, 'household', m.household, 'subsidy', m.subsidy, 'period', p.period,
                            'first', m.first, 'card', m.card, 'addedAt', m.added_at, 'removedAt', m.removed_at,
                            'standingOrders', (
                                select json_agg(json_build_object('storeId', s.store_id, 'terms', s.terms) order by s.created_at)
                                from standing_order s where s.member_id = m.id),
                            'uses', (
                                select json_agg(json_build_object('orderId', u.order_id, 'namedBy', u.named_by,
                                    'subsidy', u.subsidy, 'pieces', u.pieces) order by u.due_at)
                                from programme_order u where u.member_id = m.id))) order by m.added_at)
                        from programme_member m join programme p on p.id = m.programme_id
                        where m.resident_id = :resident), '[]'),
                    'coupons', coalesce((
                        select json_agg(json_strip_nulls(json_build_object(
                            'couponId', k.id, 'campaign', c.title, 'payer', c.payer, 'amount', c.amount,
                            'minimum', c.minimum, 'currency', c.currency, 'takenAt', k.taken_at,
                            'expiresAt', k.expires_at,
                            'uses', (
                                select json_agg(json_build_object('orderId', u.order_id, 'storeId', u.store_id,
                                    'atCounter', u.at_counter, 'usedAt', u.used_at, 'returnedAt', u.released_at)
                                    order by u.used_at)
                                from coupon_use u where u.coupon_id = k.id))) order by k.taken_at)
                        from coupon k join campaign c on c.id = k.campaign_id
                        where k.resident_id = :resident), '[]'),
                    'pickupPoints', coalesce((
                        select json_agg(json_strip_nulls(json_build_object(
                            'pickupPoint', p.name, 'storeId', p.store_id, 'name', g.name, 'since', g.since,
                            'until', g.until, 'directions', case when g.until is null then p.directions end,
                            'entries', (
                                select json_agg(json_build_object('day', e.day, 'refund', e.is_refund,
                                    'storePrice', e.store_price, 'shareBasisPoints', e.share_basis_points,
                                    'cashTaken', e.cash_taken) order by e.posted_at)
                                from organiser_entry e where e.organiser_id = g.id))) order by g.since)
                        from organiser g join pickup_point p on p.id = g.pickup_point_id
                        where g.resident_id = :resident), '[]'),
                    'erasures', coalesce((
                        select json_agg(json_build_object('erasureId', e.id, 'requestedAt', e.requested_at,
                            'state', e.state) order by e.requested_at)
                        from erasure e where e.resident_id = :resident), '[]'))::text
                """).param("resident", residentId).query(String.class).single();
        return JsonMapper.shared().readValue(record, new TypeReference<Map<String, Object>>() {});
    }
}
