package org.eeoutbox.tests.formats;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.DescriptorValidationException;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.avro.Schema;
import org.apache.avro.file.DataFileWriter;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.generic.GenericRecord;
import shop.avro.OrderPlaced;
import shop.avro.Priority;
import shop.proto.ParcelShipped;

/** Events as other versions of the application write them, without the outbox's code. */
final class Versions {

    private Versions() {}

    /** Lacks the field {@code coupon}. */
    static GenericRecord earlierOrder(String id) {
        return order(id, "OrderPlaced", List.of());
    }

    /** Has one more field, in the middle. */
    static GenericRecord laterOrder(String id) {
        Schema text = Schema.create(Schema.Type.STRING);
        GenericRecord order =
                order(id, "OrderPlaced", List.of(new Schema.Field("note", text), new Schema.Field("coupon", text)));
        order.put("note", "ring twice");
        order.put("coupon", "winter");
        return order;
    }

    static GenericRecord order(String id, String name, List<Schema.Field> more) {
        List<Schema.Field> fields = new ArrayList<>();
        for (Schema.Field field : OrderPlaced.getClassSchema().getFields().subList(0, 4)) {
            fields.add(new Schema.Field(field, field.schema()));
        }
        fields.addAll(more);
        GenericRecord order = new GenericData.Record(Schema.createRecord(name, null, "shop.avro", false, fields));
        order.put("orderId", id);
        order.put("total", ByteBuffer.wrap(BigInteger.valueOf(1999).toByteArray()));
        order.put("placedAt", 0L);
        order.put("priority", new GenericData.EnumSymbol(Priority.getClassSchema(), "EXPRESS"));
        return order;
    }

    static byte[] container(GenericRecord... records) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataFileWriter<GenericRecord> writer = new DataFileWriter<>(new GenericDatumWriter<>())) {
            writer.create(records[0].getSchema(), bytes);
            for (GenericRecord record : records) {
                writer.append(record);
            }
        }
        return bytes.toByteArray();
    }

    /** Lacks the field {@code grams}. */
    static DynamicMessage earlierParcel(String id) throws DescriptorValidationException {
        FileDescriptorProto.Builder file = ParcelShipped.getDescriptor().getFile().toProto().toBuilder();
        file.getMessageTypeBuilder(0).removeField(2);
        Descriptor type =
                FileDescriptor.buildFrom(file.build(), new FileDescriptor[0]).findMessageTypeByName("ParcelShipped");
        return DynamicMessage.newBuilder(type)
                .setField(type.findFieldByName("parcel_id"), id)
                .setField(type.findFieldByName("carrier"), "post")
                .build();
    }
}
