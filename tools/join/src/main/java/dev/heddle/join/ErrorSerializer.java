package dev.heddle.join;

import com.hazelcast.core.HazelcastException;
import com.hazelcast.nio.ObjectDataInput;
import com.hazelcast.nio.ObjectDataOutput;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.nio.serialization.StreamSerializer;
import com.hazelcast.spi.exception.RetryableException;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import java.io.IOException;

/**
 * Sends Hazelcast's errors as text. It replaces Java serialization, so that data from the network cannot create
 * arbitrary objects.
 */
final class ErrorSerializer implements StreamSerializer<Object> {
    private static final int TYPE_ID = 1;

    @Override
    public int getTypeId() {
        return TYPE_ID;
    }

    @Override
    public void write(ObjectDataOutput out, Object object) throws IOException {
        if (!(object instanceof Throwable error)) {
            throw new HazelcastSerializationException("cannot send a " + object.getClass().getName());
        }
        out.writeBoolean(error instanceof RetryableException);
        out.writeString(error.toString());
    }

    @Override
    public Object read(ObjectDataInput in) throws IOException {
        boolean retryable = in.readBoolean();
        String text = in.readString();
        return retryable ? new RetryableHazelcastException(text) : new HazelcastException(text);
    }
}
