package trips;

import dev.heddle.api.Scenario;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.ServerBuilder;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.HealthStatusManager;

/** A call to gRPC's health service, through Netty and Protocol Buffers. */
final class GrpcTrip {
    static Scenario scenario() {
        return RoundTrips.callingPeer(GrpcTrip::call, GrpcTrip::serve);
    }

    private static String call() throws Exception {
        ManagedChannel channel = ManagedChannelBuilder.forAddress(RoundTrips.PEER, RoundTrips.PORT).usePlaintext()
                .build();
        ServingStatus status = HealthGrpc.newBlockingStub(channel).check(HealthCheckRequest.getDefaultInstance())
                .getStatus();
        channel.shutdown();
        return status == ServingStatus.SERVING ? RoundTrips.REPLY : status.name();
    }

    private static void serve() throws Exception {
        ServerBuilder.forPort(RoundTrips.PORT).addService(new HealthStatusManager().getHealthService()).build().start()
                .awaitTermination();
    }
}
